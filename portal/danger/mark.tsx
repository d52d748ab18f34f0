import { TriangleAlert } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { RelativeTime } from "../print/print.tsx";

/** Shows in the staff's ticket lists which danger was reported, and how long ago. */
export const DangerMark = ({ danger }: { danger: Ticket["danger"] }): VNode | null =>
  danger && (
    <div class="danger-mark small fw-semibold text-danger-emphasis">
      <TriangleAlert aria-hidden="true" /> {danger.name} ·{" "}
      <RelativeTime at={danger.reportedAt} />
    </div>
  );
