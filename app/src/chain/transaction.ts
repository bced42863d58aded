export * from "mars-sdk";
