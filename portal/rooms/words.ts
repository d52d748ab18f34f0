import { texts } from "../language/texts.ts";

export const t = texts("rooms");
export const priceUnits = texts("rooms/per");
export const statuses = texts("rooms/statuses");
export const waitingStatuses = texts("rooms/waits");
export const explain = texts("rooms/explain");
export const occupancies = texts("rooms/occupancies");
