//! The gRPC interface of wasmd: all services, methods, messages and REST paths, and which types implement
//! which interface.
//!
//! It is read from descriptors that `descriptors/record` downloads from a running wasmd.

use std::collections::{HashMap, HashSet};
use std::io::Read;
use std::sync::OnceLock;

use flate2::read::GzDecoder;
use prost_reflect::{
    DescriptorPool, DynamicMessage, ExtensionDescriptor, FieldDescriptor, MessageDescriptor,
    MethodDescriptor, Value,
};

use crate::error::{Error, Result};

static RECORDED: &[u8] = include_bytes!("../descriptors/wasmd.binpb.gz");
static IMPLEMENTATIONS: &str = include_str!("../descriptors/interfaces.txt");

/// The descriptors, with indexes.
pub struct Interface {
    encoded: Vec<u8>,
    pool: DescriptorPool,
    methods: HashMap<String, MethodDescriptor>,
    implementations: HashMap<&'static str, HashSet<&'static str>>,
    registered: HashSet<&'static str>,
}

impl Interface {
    /// The interface of the wasmd version that the node emulates, unpacked on first use.
    ///
    /// # Errors
    /// The recorded interface is damaged.
    pub fn recorded() -> Result<&'static Self> {
        static INTERFACE: OnceLock<Result<Interface>> = OnceLock::new();
        INTERFACE.get_or_init(Self::unpack).as_ref().map_err(Clone::clone)
    }

    fn unpack() -> Result<Self> {
        let damaged = |error: &dyn std::fmt::Display| {
            Error::unregistered(format!("the recorded interface of wasmd is damaged: {error}"))
        };
        let mut encoded = Vec::new();
        GzDecoder::new(RECORDED).read_to_end(&mut encoded).map_err(|error| damaged(&error))?;
        let pool = DescriptorPool::decode(encoded.as_slice()).map_err(|error| damaged(&error))?;
        let methods = pool
            .services()
            .flat_map(|service| {
                service.methods().map(|method| (path_of(&method), method)).collect::<Vec<_>>()
            })
            .collect();
        let mut implementations: HashMap<_, HashSet<_>> = HashMap::new();
        for (interface, type_url) in IMPLEMENTATIONS.lines().filter_map(|line| line.split_once(' ')) {
            implementations.entry(interface).or_default().insert(type_url);
        }
        if implementations.is_empty() {
            return Err(damaged(&"the list of implementations is empty"));
        }
        let registered = implementations.values().flatten().copied().collect();
        Ok(Self { encoded, pool, methods, implementations, registered })
    }

    /// The descriptors as an encoded `FileDescriptorSet`.
    pub fn encoded(&self) -> &[u8] {
        &self.encoded
    }

    /// The descriptors as a pool.
    pub fn pool(&self) -> &DescriptorPool {
        &self.pool
    }

    /// The method with this path, such as `/cosmos.bank.v1beta1.Query/Balance`.
    pub fn method(&self, path: &str) -> Option<&MethodDescriptor> {
        self.methods.get(path)
    }

    /// All methods by path, in no particular order.
    pub fn methods(&self) -> impl Iterator<Item = (&str, &MethodDescriptor)> {
        self.methods.iter().map(|(path, method)| (path.as_str(), method))
    }

    /// The message type of `type_url`, whether or not wasmd has registered it.
    pub fn message(&self, type_url: &str) -> Option<MessageDescriptor> {
        self.pool.get_message_by_name(type_url.strip_prefix('/').unwrap_or(type_url))
    }

    /// The message type of `type_url`, if wasmd has registered it for an interface.
    pub fn registered(&self, type_url: &str) -> Option<MessageDescriptor> {
        self.is_registered(type_url).then(|| self.message(type_url)).flatten()
    }

    pub(crate) fn is_registered(&self, type_url: &str) -> bool {
        self.registered.contains(type_url)
    }

    /// Whether `type_url` implements `interface`, such as `cosmos.crypto.PubKey`.
    pub fn implements(&self, type_url: &str, interface: &str) -> bool {
        self.implementations.get(interface).is_some_and(|types| types.contains(type_url))
    }

    /// Whether any type implements `interface`.
    pub fn has_implementations(&self, interface: &str) -> bool {
        self.implementations.contains_key(interface)
    }

    /// The protobuf option with this name, such as `amino.name`.
    pub fn option(&self, name: &str) -> Option<ExtensionDescriptor> {
        self.pool.get_extension_by_name(name)
    }
}

/// The value of `option`, if it is set.
pub fn set_option(options: &DynamicMessage, option: Option<&ExtensionDescriptor>) -> Option<Value> {
    let option = option?;
    options.has_extension(option).then(|| options.get_extension(option).into_owned())
}

/// The fields of a message in order of declaration, which is the order in Go.
pub fn declared(kind: &MessageDescriptor) -> impl Iterator<Item = FieldDescriptor> + '_ {
    kind.descriptor_proto().field.iter().filter_map(|field| kind.get_field_by_name(field.name()))
}

fn path_of(method: &MethodDescriptor) -> String {
    format!("/{}/{}", method.parent_service().full_name(), method.name())
}
