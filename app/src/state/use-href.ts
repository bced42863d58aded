import { useLocationProperty } from "wouter-preact/use-browser-location";

const read = (): string => location.href;

/** The page's whole URL, including its fragment. */
export const useHref = (): string => useLocationProperty(read, read);
