use std::path::Path;

use marsd::tested::up::quoted;

#[test]
fn paths_are_quoted_for_the_shell() {
    assert_eq!(quoted(Path::new("/opt/mars-1.0/bin")), "/opt/mars-1.0/bin");
    assert_eq!(quoted(Path::new("/my $files/it's")), r"'/my $files/it'\''s'");
}
