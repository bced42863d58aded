import { rich, t } from "../../i18n";
import { packLink } from "../../packed-link";
import { useHref } from "../../state/use-href";
import { isHandheld } from "../../ui/handheld";

/** For a browser without Keplr. On a phone, it opens this page, with its invoice or amount, in Keplr's app. */
export function KeplrOffer() {
  const page = encodeURIComponent(packLink(useHref()));
  return isHandheld() ? (
    <a className="button quiet" rel="noreferrer" href={`https://deeplink.keplr.app/web-browser?url=${page}`}>
      {t("Open in the Keplr app")}
    </a>
  ) : (
    <p>
      {rich("No wallet was found in this browser. <link>Get Keplr</link>, then reload this page.", {
        // biome-ignore lint/a11y/useAnchorContent: the text supplies it
        link: <a href="https://www.keplr.app/get" rel="noreferrer" target="_blank" />,
      })}
    </p>
  );
}
