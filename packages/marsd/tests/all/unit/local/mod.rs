mod access;
mod app;
mod test_accounts;
mod up;
