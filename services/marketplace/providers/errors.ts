import { conflict, forbidden } from "#backbone/basics";
import { legalText, type StateOf } from "#shared/states";
import { providerStates } from "../states.ts";

type ProviderStatus = StateOf<typeof providerStates>;

export const ProviderExistsError = conflict(
  "PROVIDER_EXISTS",
  "This account already has a provider profile. Change it instead.",
);
export const IllegalProviderStepError = conflict(
  "PROVIDER_STEP_ILLEGAL",
  (
    from: ProviderStatus,
    to: ProviderStatus,
    allowedStatuses: readonly ProviderStatus[],
  ) =>
    `A provider who is ${from} can't become ${to}; ${legalText(providerStates, from, allowedStatuses)}.`,
  (_from, _to, allowedStatuses) => ({ legal: allowedStatuses }),
);
export const OwnProviderError = conflict(
  "PROVIDER_OWN",
  "You can't decide about yourself. Another manager or an administrator must do it.",
);
export const ProviderElsewhereError = conflict(
  "PROVIDER_ELSEWHERE",
  "This also concerns buildings that you don't manage. Ask an administrator.",
);
export const AdmissionNotAskedError = conflict(
  "ADMISSION_NOT_ASKED",
  "The provider has not applied to work in this building.",
);
export const ProviderNotVerifiedError = conflict(
  "PROVIDER_NOT_VERIFIED",
  "The provider is not verified yet. A manager of their buildings must do that first.",
);
export const ProviderSuspendedError = conflict(
  "PROVIDER_SUSPENDED",
  "The provider is suspended and can't accept new work.",
);
export const ProviderNotAdmittedError = conflict(
  "PROVIDER_NOT_ADMITTED",
  "The provider is not admitted to this building. Its manager must admit them first.",
);
export const NotProviderStepError = forbidden(
  "PROVIDER_ONLY",
  "Only the provider can do this.",
);
export const NoProviderError = conflict(
  "PROVIDER_MISSING",
  "This account has no provider profile. Register as a provider first.",
);
