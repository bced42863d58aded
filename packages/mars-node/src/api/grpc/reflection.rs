//! Both versions of gRPC reflection. Few clients use them, so their index is only built for the first one.

use std::sync::LazyLock;

use axum::Router;
use axum::extract::Request;
use axum::http::StatusCode;
use axum::response::{IntoResponse, Response};
use hyper::service::Service;
use hyper_util::service::TowerToHyperService;
use mars_codec::interface::Interface;
use tonic::service::Routes;
use tonic_reflection::server::Builder;

use crate::chain::query::SERVICES;

pub(super) const V1: &str = "/grpc.reflection.v1.ServerReflection/{*method}";
pub(super) const V1_ALPHA: &str = "/grpc.reflection.v1alpha.ServerReflection/{*method}";

/// None if the recorded interface of wasmd is damaged.
static ROUTER: LazyLock<Option<Router>> = LazyLock::new(|| {
    let interface = Interface::recorded().ok()?;
    let builder = || {
        let services =
            SERVICES.iter().fold(Builder::configure(), |builder, name| builder.with_service_name(*name));
        services.include_reflection_service(false).register_encoded_file_descriptor_set(interface.encoded())
    };
    let routes = Routes::new(builder().build_v1().ok()?).add_service(builder().build_v1alpha().ok()?);
    Some(routes.prepare().into_axum_router())
});

pub(super) async fn answer(request: Request) -> Response {
    let Ok(Some(router)) = tokio::task::spawn_blocking(|| (*ROUTER).clone()).await else {
        return StatusCode::INTERNAL_SERVER_ERROR.into_response();
    };
    let response = TowerToHyperService::new(router).call(request);
    response.await.into_response()
}
