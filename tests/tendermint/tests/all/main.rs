mod chain;
mod cosmrs_client;
mod light_client;
mod rpc_client;
