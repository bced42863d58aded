# A stand-in for a downloaded release archive, with the marsd under test. tests/release tests the real archive.
# shellcheck shell=bash
mkdir -p marsd-test/{bin,share}
cp "$(command -v marsd)" marsd-test/bin
tar --create --gzip --remove-files --file marsd-test.tar.gz marsd-test
sha256sum marsd-test.tar.gz >marsd-test.tar.gz.sha256
