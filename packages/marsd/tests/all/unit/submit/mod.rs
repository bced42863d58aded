mod replacements;
