import { rich } from "../../i18n";

/** Every browser on an iPhone or iPad has Safari's engine. An iPad calls itself a Mac, but has a touch screen. */
function isAppleBrowserTab(): boolean {
  const { userAgent, maxTouchPoints, standalone }: Navigator & { standalone?: boolean } = navigator;
  const isApple = /iPhone|iPad/.test(userAgent) || (/Macintosh/.test(userAgent) && maxTouchPoints > 1);
  return isApple && !standalone && !matchMedia("(display-mode: standalone)").matches;
}

/** Warns that Safari deletes a site's storage. `children` say what to set up again in the installed app. */
export function InstallNotice({ children }: { children: string }) {
  if (!isAppleBrowserTab()) return null;
  return (
    <p className="note warn">
      {rich(
        "<b>Install this app: press Share, then “Add to Home Screen”.</b> Otherwise Safari may delete its data after seven days without a visit.",
      )}{" "}
      {children}
    </p>
  );
}
