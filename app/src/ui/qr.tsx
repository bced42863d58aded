import encodeQR from "qr";

/** A QR code, dark on white in every theme, because cameras expect that. */
export function Qr({ text, name }: { text: string; name: string }) {
  const data = encodeQR(text, "raw", { border: 2, ecc: "low" });
  const size = data.length;
  const dark = data.flatMap((row, y) => row.flatMap((on, x) => (on ? `M${x} ${y}h1v1h-1z` : [])));
  return (
    <svg
      className="qr"
      viewBox={`0 0 ${size} ${size}`}
      role="img"
      aria-label={name}
      shapeRendering="crispEdges"
    >
      <path fill="#fff" d={`M0 0h${size}v${size}h-${size}z`} />
      <path fill="#000" d={dark.join("")} />
    </svg>
  );
}
