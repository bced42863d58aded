import { useState } from "preact/compat";

import { artOf } from "../../actions/membership";
import { t } from "../../i18n";

/** The picture of a proposed drop. It is drawn on request, because a costly one could freeze the voters' page. */
export function DropArt({ art, source }: { art: string; source: string }) {
  const [shown, show] = useState(false);
  return (
    <details onToggle={(event) => show(event.currentTarget.open)}>
      <summary>{t("Show the picture")}</summary>
      {shown && <img src={artOf(art, 0)} alt="" width="144" height="144" />}
      <code className="raw">{source}</code>
    </details>
  );
}
