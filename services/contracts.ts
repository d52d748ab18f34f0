/**
 * Lists the contracts of all domains. A contract declares the events that its domain publishes and consumes, and the
 * domain's actions and REST routes.
 */
import type { Contract } from "#shared/contract";
import { ai } from "./ai/contract.ts";
import { analytics } from "./analytics/contract.ts";
import { billing } from "./billing/contract.ts";
import { booking } from "./booking/contract.ts";
import { community } from "./community/contract.ts";
import { iam } from "./iam/contract.ts";
import { integrations } from "./integrations/contract.ts";
import { marketplace } from "./marketplace/contract.ts";
import { notifications } from "./notifications/contract.ts";
import { ops } from "./ops/contract.ts";
import { relay } from "./relay/contract.ts";
import { residency } from "./residency/contract.ts";
import { search } from "./search/contract.ts";
import { stream } from "./stream/contract.ts";
import { tickets } from "./tickets/contract.ts";

export const contracts: readonly Contract[] = [
  iam,
  residency,
  tickets,
  booking,
  billing,
  marketplace,
  community,
  notifications,
  search,
  ai,
  relay,
  ops,
  analytics,
  stream,
  integrations,
];
