/** The wallet now has another account than the one that the page showed. */
export class AccountChanged extends Error {}
