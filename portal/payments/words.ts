import { texts } from "../language/texts.ts";

export const t = texts("payments");
export const subjectLinkLabels = texts("payments/toSubject");
export const failures = texts("payments/failures");
export const refunds = texts("payments/refunds");
export const explain = texts("payments/explain");
export const onboarding = texts("payments/onboarding");
export const accountStatuses = texts("payments/connected");
