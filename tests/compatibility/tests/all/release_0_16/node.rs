//! What 0.16.0 added to `mars-node`.

use mars_node::{Disk, DiskError};

calls! {
    Disk::genesis(&Disk) -> Result<Option<String>, DiskError>;
}

mod site {
    use axum::Router;
    use mars_node::site::serve;
    use tokio::net::TcpListener;
    use tokio_util::sync::CancellationToken;

    calls! {
        serve(TcpListener, Router, CancellationToken).await;
    }
}
