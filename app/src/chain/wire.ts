export * from "mars-sdk/wire";
