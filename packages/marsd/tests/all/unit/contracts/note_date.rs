use marsd::tested::note_date::NoteDate;

#[test]
fn a_date_is_a_day_or_seconds() {
    for text in ["2027-06-01", "1811808000"] {
        assert_eq!(text.parse(), Ok(NoteDate(1_811_808_000)), "{text}");
    }
    for text in ["90d", "31.5.2027", "2027-13-01", ""] {
        assert!(text.parse::<NoteDate>().is_err(), "{text}");
    }
}
