/** Whether this is a phone or a tablet: it has a camera on its back, and no wallet extension. */
export const isHandheld = (): boolean => matchMedia("(pointer: coarse), (max-width: 40rem)").matches;
