//! Tests of the gRPC server with a dynamic client like grpcurl, which gets all descriptions by reflection.

use std::collections::{BTreeMap, BTreeSet};

use mars_node::Settings;
use prost::Message;
use prost_reflect::prost_types::FileDescriptorProto;
use prost_reflect::{DescriptorPool, DynamicMessage, SerializeOptions};
use serde_json::{Value, json};
use tonic::Code;
use tonic::transport::Channel;
use tonic_reflection::pb::v1::ServerReflectionRequest;
use tonic_reflection::pb::v1::server_reflection_client::ServerReflectionClient;
use tonic_reflection::pb::v1::server_reflection_request::MessageRequest;
use tonic_reflection::pb::v1::server_reflection_response::MessageResponse;

use crate::grpc::raw;
use crate::sender::Sender;
use crate::servers::{CHAIN, Servers};

struct Curl {
    channel: Channel,
    reflection: ServerReflectionClient<Channel>,
    pool: DescriptorPool,
}

impl Curl {
    async fn connect(address: &str) -> Self {
        let channel = Channel::from_shared(format!("http://{address}")).unwrap().connect().await.unwrap();
        let reflection = ServerReflectionClient::new(channel.clone()).max_decoding_message_size(64 << 20);
        Self { channel, reflection, pool: DescriptorPool::new() }
    }

    async fn ask(&mut self, message: MessageRequest) -> MessageResponse {
        let request = ServerReflectionRequest { host: String::new(), message_request: Some(message) };
        let answers = self.reflection.server_reflection_info(tokio_stream::once(request)).await.unwrap();
        answers.into_inner().message().await.unwrap().unwrap().message_response.unwrap()
    }

    async fn services(&mut self) -> Vec<String> {
        match self.ask(MessageRequest::ListServices(String::new())).await {
            MessageResponse::ListServicesResponse(list) => {
                list.service.into_iter().map(|service| service.name).collect()
            }
            other => panic!("{other:?}"),
        }
    }

    async fn files(&mut self, message: MessageRequest) -> Vec<FileDescriptorProto> {
        match self.ask(message).await {
            MessageResponse::FileDescriptorResponse(answer) => {
                let files = answer.file_descriptor_proto.iter();
                files.map(|file| FileDescriptorProto::decode(file.as_slice()).unwrap()).collect()
            }
            other => panic!("{other:?}"),
        }
    }

    /// Loads the file that defines `symbol` and its dependencies.
    async fn load(&mut self, symbol: &str) {
        let mut waiting = self.files(MessageRequest::FileContainingSymbol(symbol.to_owned())).await;
        while let Some(file) = waiting.pop() {
            if self.pool.get_file_by_name(file.name()).is_some() {
                continue;
            }
            let known = |name: &&String| self.pool.get_file_by_name(name).is_none();
            let missing: Vec<String> = file.dependency.iter().filter(known).cloned().collect();
            if missing.is_empty() {
                self.pool.add_file_descriptor_proto(file).unwrap();
                continue;
            }
            waiting.push(file);
            for name in missing {
                waiting.extend(self.files(MessageRequest::FileByFilename(name)).await);
            }
        }
    }

    /// Calls a method with JSON, and returns the response as JSON.
    async fn call(&mut self, service: &str, method: &str, request: Value) -> Result<Value, tonic::Status> {
        let find = |pool: &DescriptorPool| {
            let service = pool.get_service_by_name(service).unwrap();
            service.methods().find(|known| known.name() == method).unwrap()
        };
        let request = DynamicMessage::deserialize(find(&self.pool).input(), request).unwrap();
        let path = format!("/{service}/{method}");
        let answer = raw(&self.channel, &path, request.encode_to_vec()).await?;
        let options = SerializeOptions::new().use_proto_field_name(true);
        loop {
            let decoded = DynamicMessage::decode(find(&self.pool).output(), answer.as_slice()).unwrap();
            assert_eq!(decoded.unknown_fields().count(), 0, "{path} returns undescribed fields");
            match decoded.serialize_with_options(serde_json::value::Serializer, &options) {
                Ok(json) => return Ok(json),
                // The type of a message in an `Any` is not loaded yet.
                Err(error) => {
                    let text = error.to_string();
                    let (_, rest) = text.split_once("message '").expect(&text);
                    let (name, _) = rest.split_once("' not found").expect(&text);
                    self.load(name).await;
                }
            }
        }
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn all_methods_match_their_descriptions() {
    let servers = Servers::open(Settings::default()).await;
    let mut curl = Curl::connect(&servers.grpc).await;
    let services = curl.services().await;
    let mut answered: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    let mut refused: BTreeMap<String, usize> = BTreeMap::new();
    for service in services.iter().filter(|name| !name.starts_with("grpc.reflection.")) {
        curl.load(service).await;
        let methods: Vec<String> = {
            let found = curl.pool.get_service_by_name(service).unwrap();
            found.methods().map(|method| method.name().to_owned()).collect()
        };
        for method in methods {
            match curl.call(service, &method, json!({})).await {
                Ok(_) => drop(answered.entry(service).or_default().insert(method)),
                Err(status) => {
                    // The node reports panics with this text.
                    assert!(!status.message().contains("abnormally"), "{service}/{method}: {status}");
                    *refused.entry(format!("{:?}", status.code())).or_default() += 1;
                }
            }
        }
    }
    let answered = answered.values().map(BTreeSet::len).sum::<usize>();
    // Most methods reject empty requests. Three methods are described but not implemented.
    let expected =
        [("Internal", 1), ("InvalidArgument", 75), ("NotFound", 8), ("Unimplemented", 3), ("Unknown", 29)];
    let expected = expected.map(|(code, times)| (code.to_owned(), times)).into();
    assert_eq!((services.len(), answered, refused), (30, 69, expected));
    servers.close().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn dynamic_clients_can_query_the_chain() {
    let servers = Servers::open(Settings::default()).await;
    let mut sender = Sender::new(CHAIN);
    let contract = servers.deploy_probe(&mut sender).await;
    let mut curl = Curl::connect(&servers.grpc).await;
    for service in ["cosmos.bank.v1beta1.Query", "cosmos.auth.v1beta1.Query", "cosmwasm.wasm.v1.Query"] {
        curl.load(service).await;
    }
    let balance = json!({ "address": sender.address(), "denom": "umars" });
    assert_eq!(
        curl.call("cosmos.bank.v1beta1.Query", "Balance", balance).await.unwrap(),
        json!({ "balance": { "denom": "umars", "amount": "1000000000" } })
    );
    let account = json!({ "address": sender.address() });
    let account = curl.call("cosmos.auth.v1beta1.Query", "AccountInfo", account).await.unwrap();
    assert_eq!(
        (&account["info"]["address"], &account["info"]["sequence"]),
        (&json!(sender.address()), &json!("2"))
    );
    let info = json!({ "address": contract });
    let info = curl.call("cosmwasm.wasm.v1.Query", "ContractInfo", info).await.unwrap();
    assert_eq!(
        (&info["contract_info"]["code_id"], &info["contract_info"]["label"]),
        (&json!("1"), &json!("probe"))
    );
    let wrong =
        curl.call("cosmos.bank.v1beta1.Query", "Balance", json!({ "address": "x" })).await.unwrap_err();
    assert_eq!(wrong.code(), Code::InvalidArgument, "{wrong}");
    servers.close().await;
}
