import { writeFile } from "node:fs/promises";
import jsQR from "jsqr";
import type { Locator } from "playwright-core";
import { expect } from "vitest";

const [WIDTH, HEIGHT] = [960, 540];

/** A camera's view of a QR code on a screen, held a little askew, as RGBA. */
async function frameOf(code: Locator): Promise<Uint8ClampedArray> {
  const picture = (await code.screenshot()).toString("base64");
  return code.page().evaluate(
    async ([png, width, height]) => {
      const image = new Image();
      image.src = `data:image/png;base64,${png}`;
      await image.decode();
      const canvas = new OffscreenCanvas(width, height).getContext("2d") as OffscreenCanvasRenderingContext2D;
      canvas.fillStyle = "#ddd";
      canvas.fillRect(0, 0, width, height);
      canvas.translate(width / 2, height / 2);
      canvas.rotate(0.05);
      canvas.drawImage(image, -230, -230, 460, 460);
      return canvas.getImageData(0, 0, width, height).data;
    },
    [picture, WIDTH, HEIGHT] as const,
  );
}

/** Reads a QR code as a phone's camera app would: not with the library that drew it. */
export const scan = async (code: Locator): Promise<string> =>
  jsQR(await frameOf(code), WIDTH, HEIGHT)?.data ?? expect.unreachable("The QR code cannot be read.");

/** Writes the video that Chromium's fake camera plays from its next start. */
export async function film(code: Locator, file: string): Promise<void> {
  const brightness = (await frameOf(code)).filter((_, at) => at % 4 === 0);
  const noColor = Buffer.alloc((WIDTH * HEIGHT) / 2, 128);
  await writeFile(file, [`YUV4MPEG2 W${WIDTH} H${HEIGHT} F5:1 Ip A1:1 C420\nFRAME\n`, brightness, noColor]);
}
