import { t } from "../../i18n";

export const OtherNetwork = () => (
  <div className="lead">
    <h1>{t("This payment is for another network")}</h1>
  </div>
);
