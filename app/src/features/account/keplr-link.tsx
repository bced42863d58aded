import { t } from "../../i18n";

/** Whether this is a phone or a tablet, whose browser cannot have a wallet extension. */
export const isHandheld = () => matchMedia("(pointer: coarse), (max-width: 40rem)").matches;

/** Opens this page, with its invoice or amount, in the browser of Keplr's mobile app. */
export const KeplrLink = () => (
  <a
    className="button main"
    rel="noreferrer"
    href={`https://deeplink.keplr.app/web-browser?url=${encodeURIComponent(location.href)}`}
  >
    {t("Open in the Keplr app")}
  </a>
);
