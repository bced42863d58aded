//! JSON-RPC 2.0 with the behavior of CometBFT.

use mars_codec::{gojson, gotext};
use serde::Serialize;
use serde_json::Value;
use serde_json::value::RawValue;

/// The ID of a request.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Id {
    Number(i64),
    Text(String),
}

impl Id {
    /// The ID in responses to requests without one.
    pub const URI: Self = Self::Number(-1);
}

/// A request that expects a response.
#[derive(Debug)]
pub struct Request {
    pub id: Id,
    pub method: String,
    /// Valid JSON.
    pub params: Option<String>,
}

/// The name of Go's type for requests, in error texts.
const GO_REQUEST: &str = "struct { JSONRPC string \"json:\\\"jsonrpc\\\"\"; ID interface {} \"json:\\\"id,omitempty\\\"\"; \
     Method string \"json:\\\"method\\\"\"; Params json.RawMessage \"json:\\\"params\\\"\" }";

impl Request {
    /// Parses a request from valid JSON. `None` if it has no ID, which means that it gets no response.
    ///
    /// # Errors
    /// Go's error for an invalid request.
    pub fn parse(text: &str) -> Result<Option<Self>, String> {
        if text == "null" {
            return Ok(None);
        }
        if !text.starts_with('{') {
            return Err(gotext::mismatch_of(text, GO_REQUEST));
        }
        // Go ignores the case of field names.
        let fields = gotext::known_members(text, |name| {
            ["jsonrpc", "id", "method", "params"].iter().any(|known| name.eq_ignore_ascii_case(known))
        })?;
        let field = |name: &str| {
            fields
                .get(name)
                .or_else(|| fields.iter().find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, v)| v))
        };
        let string = |name: &str| match field(name).map(|raw| gotext::parse_shallow(raw)).transpose()? {
            None | Some(Value::Null) => Ok(String::new()),
            Some(Value::String(text)) => Ok(text),
            Some(other) => Err(format!(
                "json: cannot unmarshal {} into Go struct field .{name} of type string",
                gotext::kind(&other)
            )),
        };
        string("jsonrpc")?;
        let method = string("method")?;
        let id = match field("id").map(|raw| read_id(raw)).transpose()? {
            None | Some(Value::Null) => return Ok(None),
            Some(Value::String(text)) => Id::Text(text),
            Some(Value::Number(number)) => Id::Number(to_go_int(&number)),
            Some(other) => {
                let (shown, go) = match &other {
                    Value::Bool(value) => (value.to_string(), "bool"),
                    Value::Array(_) => ("[]".to_owned(), "[]interface {}"),
                    _ => ("map[]".to_owned(), "map[string]interface {}"),
                };
                return Err(format!("json-rpc ID ({shown}) is of unknown type ({go})"));
            }
        };
        Ok(Some(Self { id, method, params: field("params").map(|raw| (*raw).to_owned()) }))
    }

    /// Parses the body of a POST: one request, or a batch of them. Those without an ID are dropped.
    ///
    /// # Errors
    /// The response for an invalid body.
    pub fn parse_all(body: &str, max: usize) -> Result<Vec<Self>, Response> {
        let parse_error = |error: String| Response::parse_error(&error);
        gotext::check(body.as_bytes()).map_err(parse_error)?;
        let body = body.trim();
        if !body.starts_with('[') {
            return Ok(Self::parse(body).map_err(parse_error)?.into_iter().collect());
        }
        let mut requests = Vec::new();
        for item in gotext::elements(body) {
            // If an item is invalid, Go tries to parse the batch as a single request.
            let request =
                item.and_then(Self::parse).map_err(|_| parse_error(gotext::mismatch_of(body, GO_REQUEST)))?;
            // One too many is enough to refuse the batch.
            if requests.len() <= max {
                requests.push(request);
            }
        }
        if requests.len() > max {
            return Err(Response::error(
                None,
                Code::InvalidRequest,
                format!("batch request exceeds maximum ({max}) allowed number of requests"),
            ));
        }
        Ok(requests.into_iter().flatten().collect())
    }
}

/// An ID of any type. Go reads numbers as floats.
fn read_id(text: &str) -> Result<Value, String> {
    gotext::parse_shallow(text).map_err(|reason| match text.parse::<f64>() {
        Ok(_) => format!("json: cannot unmarshal number {text} into Go struct field .id of type float64"),
        Err(_) => reason,
    })
}

/// Converts a number to `int` like Go: through a 64-bit float, without the fraction.
fn to_go_int(number: &serde_json::Number) -> i64 {
    // Formatting a float is slow, and every 32-bit integer converts exactly.
    if let Some(small) = number.as_i64().filter(|number| i32::try_from(*number).is_ok()) {
        return small;
    }
    let float = number.as_f64().unwrap_or_default();
    format!("{:.0}", float.trunc()).parse().unwrap_or(i64::MIN)
}

/// The kind of an error.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Code {
    Parse,
    InvalidRequest,
    MethodNotFound,
    InvalidParams,
    Internal,
    Server,
}

impl Code {
    /// Its code in JSON-RPC.
    pub fn number(self) -> i32 {
        match self {
            Self::Parse => -32_700,
            Self::InvalidRequest => -32_600,
            Self::MethodNotFound => -32_601,
            Self::InvalidParams => -32_602,
            Self::Internal => -32_603,
            Self::Server => -32_000,
        }
    }

    fn message(self) -> &'static str {
        match self {
            Self::Parse => "Parse error. Invalid JSON",
            Self::InvalidRequest => "Invalid Request",
            Self::MethodNotFound => "Method not found",
            Self::InvalidParams => "Invalid params",
            Self::Internal => "Internal error",
            Self::Server => "Server error",
        }
    }
}

#[derive(Debug, Clone, Serialize)]
struct ErrorObject {
    code: i32,
    message: &'static str,
    #[serde(skip_serializing_if = "String::is_empty")]
    data: String,
}

/// A response.
#[derive(Debug, Clone, Serialize)]
pub struct Response {
    jsonrpc: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    id: Option<Id>,
    #[serde(skip_serializing_if = "Option::is_none")]
    result: Option<Box<RawValue>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    error: Option<ErrorObject>,
}

impl Response {
    /// A successful response.
    pub fn result(id: Id, result: Box<RawValue>) -> Self {
        Self { jsonrpc: "2.0", id: Some(id), result: Some(result), error: None }
    }

    /// An error. `data` is the detailed text.
    pub fn error(id: Option<Id>, code: Code, data: impl Into<String>) -> Self {
        let error = ErrorObject { code: code.number(), message: code.message(), data: data.into() };
        Self { jsonrpc: "2.0", id, result: None, error: Some(error) }
    }

    /// An error that CometBFT does not have. `kind` is for programs, `data` for people.
    pub fn node_error(id: Id, kind: &'static str, data: impl Into<String>) -> Self {
        let error = ErrorObject { code: Code::Server.number(), message: kind, data: data.into() };
        Self { jsonrpc: "2.0", id: Some(id), result: None, error: Some(error) }
    }

    /// The response to an invalid request.
    pub fn parse_error(error: &str) -> Self {
        Self::error(None, Code::Parse, format!("error unmarshaling request: {error}"))
    }

    /// Whether this is the response to an invalid request.
    pub fn is_parse_error(&self) -> bool {
        self.error.as_ref().is_some_and(|error| error.code == Code::Parse.number())
    }

    /// The encoded response.
    pub fn bytes(&self) -> Vec<u8> {
        gojson::to_vec(self).unwrap_or_default()
    }
}

/// Serializes `value` exactly like Go.
///
/// # Errors
/// The value cannot be represented in JSON.
pub fn raw<T: Serialize + ?Sized>(value: &T) -> Result<Box<RawValue>, String> {
    let bytes = gojson::to_vec(value).map_err(|error| error.to_string())?;
    let text = String::from_utf8(bytes).map_err(|error| error.to_string())?;
    RawValue::from_string(text).map_err(|error| error.to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_become_go_integers() {
        let id = |text: &str| {
            let raw = format!("{{\"id\":{text},\"method\":\"m\"}}");
            Request::parse(&raw).unwrap().unwrap().id
        };
        assert_eq!(id("1.9"), Id::Number(1));
        assert_eq!(id("-7"), Id::Number(-7));
        assert_eq!(id("1e3"), Id::Number(1000));
        assert_eq!(id("9007199254740993"), Id::Number(9_007_199_254_740_992));
        assert_eq!(id("9223372036854775808"), Id::Number(i64::MIN));
    }
}
