import { TriangleAlert } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";
import { RelativeTime } from "../print/print.tsx";

/** Tells staff in a list which danger it is, and how long it has waited. */
export const DangerMark = ({ of }: { of: Ticket["danger"] }): VNode | null =>
  of && (
    <div class="danger-mark small fw-semibold text-danger-emphasis">
      <TriangleAlert aria-hidden="true" /> {of.name} · <RelativeTime at={of.reportedAt} />
    </div>
  );
