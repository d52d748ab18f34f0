import { conflict, forbidden } from "#backbone/basics";

export const BuildingRetiredError = conflict(
  "BUILDING_RETIRED",
  "This building is retired and read-only. An administrator can restore it.",
);
export const ConfirmationNeededError = forbidden(
  "CONFIRMATION_NEEDED",
  "This needs a login or a confirmation from the last five minutes. Send your password or passkey to POST /auth/confirm, and repeat the request.",
);
