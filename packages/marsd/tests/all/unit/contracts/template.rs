use clap::ValueEnum;
use mars_client::proposal::TEMPLATES;
use marsd::tested::Kind;
use marsd::tested::template::blank;

#[test]
fn every_kind_has_a_template() {
    for kind in Kind::value_variants() {
        assert!(blank(*kind).is_ok(), "{kind:?}");
    }
    assert_eq!(Kind::value_variants().len(), TEMPLATES.len());
}
