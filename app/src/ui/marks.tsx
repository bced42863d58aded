// Marks of assets and icons of the navigation, drawn here.

const DOLLAR =
  "M14.6 9.2c-.9-1.7-5.1-1.6-5.1.7 0 2.7 5.2 1.4 5.2 4.2 0 2.3-4.5 2.4-5.4.6M12 6v1.8M12 16.2V18";

// Wallets get copies of the first two, from public/logos.
const MARKS = new Map<string, [colour: string, path: string]>([
  ["USDM", ["var(--usdm)", "M4.5 13.5h15M7.5 17h9M8.5 10a3.6 3.6 0 0 1 7 0"]],
  ["XMS", ["var(--xms)", "M8 8l8 8M16 8l-8 8"]],
  ["MARS", ["#c8502e", "M13 11a3.6 3.6 0 1 0 .1.1L17 7M13.5 7H17v3.5"]],
  ["USDC", ["#2f7fe0", DOLLAR]],
  ["USDT", ["#1f9a78", DOLLAR]],
  ["BUSD", ["#b88a0c", DOLLAR]],
  [
    "BTC",
    ["#e07c12", "M8.5 7.5H13a2.2 2.2 0 0 1 0 4.4H10h3.5a2.3 2.3 0 0 1 0 4.6h-5M10 7.5v9M12 5.5v2M12 16.5v2"],
  ],
  ["ETH", ["#66738c", "M12 5l4.5 7-4.5 7-4.5-7zM7.5 12l4.5 2 4.5-2"]],
]);

/** An asset without a drawing shows its first letter, on a colour that follows from its symbol. */
export function AssetMark({ symbol }: { symbol: string }) {
  const hue = [...symbol].reduce((sum, letter) => (sum * 31 + letter.charCodeAt(0)) % 360, 0);
  const [fill, path] = MARKS.get(symbol) ?? [`oklch(0.6 0.1 ${hue})`];
  return (
    <svg className="mark" viewBox="0 0 24 24" aria-hidden="true">
      <circle cx="12" cy="12" r="11.5" style={{ fill }} />
      {path ? (
        <path d={path} />
      ) : (
        <text x="12" y="16.2" textAnchor="middle">
          {symbol.charAt(0).toUpperCase()}
        </text>
      )}
    </svg>
  );
}

const PATHS = {
  overview: "M3 17h18M6 17a6 6 0 0 1 12 0M12 4v3M4.6 7.6l2 2M19.4 7.6l-2 2",
  loans: "M18 6L6 18M7.5 5a2.5 2.5 0 1 0 .01 0M16.5 14a2.5 2.5 0 1 0 .01 0",
  pay: "M4 9V4h5M15 4h5v5M20 15v5h-5M9 20H4v-5M8 12h8",
  send: "M12 19V5M6 11l6-6 6 6",
  receive: "M12 5v14M6 13l6 6 6-6",
  wallet: "M17 8V5H4v14h16V8H4M15 13.5h1.5",
  shop: "M3 10l2-6h14l2 6zM5 10v10h14V10M10 20v-5h4v5",
  shield: "M12 3l7 3v6c0 4-3 7-7 9-4-2-7-5-7-9V6zM9 12l2 2 4-4",
  warning: "M12 4l9 16H3zM12 10v4M12 17v.01",
  down: "M8 10l4 4 4-4",
  trade: "M4 8h13l-3-3M20 16H7l3 3",
  swap: "M7 4v15l-3-3M17 20V5l3 3",
  stake: "M4 18h16M6 14h12M8 10h8M10 6h4",
  dao: "M5 12l4 4L19 6M4 20h16",
  portfolio: "M4 8h16v11H4zM9 8V5h6v3M4 13h16",
  more: "M4 7h16M4 12h16M4 17h16",
  close: "M6 6l12 12M18 6L6 18",
} as const;
export type IconName = keyof typeof PATHS;

export const Icon = ({ name }: { name: IconName }) => (
  <svg className="icon" viewBox="0 0 24 24" aria-hidden="true">
    <path d={PATHS[name]} />
  </svg>
);
