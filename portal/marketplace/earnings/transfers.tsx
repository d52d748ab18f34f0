import type { VNode } from "preact";
import { texts } from "../../language/texts.ts";
import { OwnAccount } from "../../payments/connected-account.tsx";

const t = texts("marketplace/earnings/transfers");

export const Transfers = (): VNode => (
  <OwnAccount title={t.title} without={t.without} help={t} />
);
