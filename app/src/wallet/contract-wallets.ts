/** The contracts that the user has said are wallets, until the page is closed. No transaction pays another one. */
export const contractWallets = new Set<string>();
