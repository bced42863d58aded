//! Programs written against each release, which must keep compiling.
