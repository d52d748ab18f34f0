import { conflict, forbidden } from "#backbone/basics";

export const AccountRestrictedError = conflict(
  "CONNECTED_ACCOUNT_RESTRICTED",
  "The building's account at the payment provider takes no payments at the moment. Tell the manager.",
);
export const NotAProviderError = forbidden(
  "NOT_A_PROVIDER",
  "Only a verified service provider can open an account at the payment provider.",
);
export const ConnectOffError = conflict(
  "CONNECT_OFF",
  "There are no connected accounts here, because no payment provider is set up.",
);
