use proc_macro::TokenStream;

/// Derives nothing.
#[proc_macro_derive(Schemaifier, attributes(schemaifier))]
pub fn schemaifier(_: TokenStream) -> TokenStream {
    TokenStream::new()
}
