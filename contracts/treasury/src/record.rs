//! Compact deserialization for large records. Serde's derived code is several times larger and keeps every
//! field in local variables, which chains limit to 100 per function.

/// Implements `Deserialize` for a record with a `Default`, which supplies any missing fields. Only for
/// records that this contract wrote itself.
macro_rules! impl_compact_deserialize {
    ($record:ident { $($field:ident),* $(,)? }) => {
        impl<'de> serde::Deserialize<'de> for $record {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct Fields;

                impl<'de> serde::de::Visitor<'de> for Fields {
                    type Value = $record;

                    fn expecting(&self, formatter: &mut std::fmt::Formatter) -> std::fmt::Result {
                        formatter.write_str(stringify!($record))
                    }

                    fn visit_map<M: serde::de::MapAccess<'de>>(self, mut map: M) -> Result<$record, M::Error> {
                        let mut record = $record::default();
                        while let Some(name) = map.next_key::<&'de str>()? {
                            match name {
                                $(stringify!($field) => record.$field = map.next_value()?,)*
                                _ => {
                                    map.next_value::<serde::de::IgnoredAny>()?;
                                }
                            }
                        }
                        // Fails to compile if the macro call omits a field.
                        let $record { $($field: _),* } = &record;
                        Ok(record)
                    }
                }

                deserializer.deserialize_map(Fields)
            }
        }
    };
}

pub(crate) use impl_compact_deserialize;
