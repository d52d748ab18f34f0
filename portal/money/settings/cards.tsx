import type { VNode } from "preact";
import { ConnectedAccountCard } from "../../payments/connected-account.tsx";
import { useBuilding } from "../../shell/person.ts";
import { connectedHelp, t } from "./words.ts";

export const CardPaymentSettings = (): VNode => (
  <ConnectedAccountCard
    buildingId={useBuilding().id}
    title={t.cards}
    noAccountHelp={t.noAccount}
    help={connectedHelp}
  />
);
