import decodeQR from "qr/decode.js";

/** The pause between two frames, and the time that the decoder may spend on retries for each; milliseconds. */
const PAUSE = 120;
const EFFORT = 60;

function codeIn(video: HTMLVideoElement, canvas: HTMLCanvasElement): string | undefined {
  const { videoWidth: width, videoHeight: height } = video;
  const context = Object.assign(canvas, { width, height }).getContext("2d", { willReadFrequently: true });
  if (width === 0 || context === null) return undefined;
  context.drawImage(video, 0, 0);
  // Only the square that the viewfinder shows: a code beside it is not the one that the user aims at.
  const side = Math.min(width, height);
  const image = context.getImageData((width - side) >> 1, (height - side) >> 1, side, side);
  try {
    return decodeQR(image, { timeLimit: EFFORT });
  } catch {
    return undefined; // Most frames have no code.
  }
}

/** Shows the rear camera in `video`, and yields the text of each QR code. The camera goes off when the loop ends. */
export async function* filmCodes(video: HTMLVideoElement, signal: AbortSignal): AsyncGenerator<string> {
  const stream = await navigator.mediaDevices.getUserMedia({
    // The default of 640 by 480 is too coarse for an invoice with details.
    video: { facingMode: "environment", width: 1920, height: 1080 },
  });
  try {
    if (!signal.aborted) video.srcObject = stream;
    const canvas = document.createElement("canvas");
    while (!signal.aborted) {
      const text = codeIn(video, canvas);
      if (text !== undefined) yield text;
      await new Promise((resolve) => setTimeout(resolve, PAUSE));
    }
  } finally {
    for (const track of stream.getTracks()) track.stop();
  }
}
