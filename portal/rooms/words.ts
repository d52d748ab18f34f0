import { texts } from "../language/texts.ts";

export const t = texts("rooms");
export const per = texts("rooms/per");
export const statuses = texts("rooms/statuses");
export const waits = texts("rooms/waits");
export const explain = texts("rooms/explain");
export const occupancies = texts("rooms/occupancies");
