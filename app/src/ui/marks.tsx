// Marks of assets and icons of the navigation, drawn here.

/** USDM and XMS have marks of their own; other assets show their first letter. */
export function AssetMark({ symbol }: { symbol: string }) {
  const own = symbol === "USDM" ? "usdm" : symbol === "XMS" ? "xms" : "";
  return (
    <svg className={`mark ${own}`} viewBox="0 0 24 24" aria-hidden="true">
      <circle cx="12" cy="12" r="11" className="disc" />
      {own === "usdm" && <path d="M4.5 13.5h15M7.5 17h9M8.5 10a3.6 3.6 0 0 1 7 0" />}
      {own === "xms" && <path d="M8 8l8 8M16 8l-8 8" />}
      {own === "" && (
        <text x="12" y="16.2" textAnchor="middle">
          {symbol.charAt(0).toUpperCase()}
        </text>
      )}
    </svg>
  );
}

const PATHS = {
  overview: "M3 17h18M6 17a6 6 0 0 1 12 0M12 4v3M4.6 7.6l2 2M19.4 7.6l-2 2",
  mint: "M4 8h13l-3-3M20 16H7l3 3",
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
