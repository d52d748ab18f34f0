import type { VNode } from "preact";
import { texts } from "../../language/texts.ts";
import { ConnectedAccountCard } from "../../payments/connected-account.tsx";

const t = texts("marketplace/earnings/transfers");

export const TransferSettings = (): VNode => (
  <ConnectedAccountCard title={t.title} noAccountHelp={t.without} help={t} />
);
