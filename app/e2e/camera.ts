import jsQR from "jsqr";
import type { Locator } from "playwright-core";
import { expect } from "vitest";

/** Reads a QR code from the pixels on the screen, as a phone's camera would. */
export async function scan(code: Locator): Promise<string> {
  const picture = (await code.screenshot()).toString("base64");
  const { pixels, width, height } = await code.page().evaluate(async (png) => {
    const image = new Image();
    image.src = `data:image/png;base64,${png}`;
    await image.decode();
    const { width, height } = image;
    const canvas = new OffscreenCanvas(width, height).getContext("2d");
    canvas?.drawImage(image, 0, 0);
    return { pixels: canvas?.getImageData(0, 0, width, height).data, width, height };
  }, picture);
  return (pixels && jsQR(pixels, width, height)?.data) ?? expect.unreachable("The QR code cannot be read.");
}
