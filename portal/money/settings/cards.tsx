import type { VNode } from "preact";
import { OwnAccount } from "../../payments/connected-account.tsx";
import { useBuilding } from "../../shell/person.ts";
import { connectedHelp, t } from "./words.ts";

export const Cards = (): VNode => (
  <OwnAccount
    buildingId={useBuilding().id}
    title={t.cards}
    without={t.noAccount}
    help={connectedHelp}
  />
);
