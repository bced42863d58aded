//! What 0.16.0 added to `mars-exec`.

mod app {
    use mars_exec::app::App;

    calls! {
        App::with_validator(App, &[u8]) -> App;
    }
}

mod wasm {
    use mars_exec::wasm::{Vm, VmError};

    calls! {
        Vm::host_failure(&Vm) -> Option<&VmError>;
    }
}
