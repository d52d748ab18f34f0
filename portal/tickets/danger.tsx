import { TriangleAlert } from "lucide-preact";
import type { VNode } from "preact";
import type { Ticket } from "../api/api.ts";

export const Danger = ({ of: { danger } }: { of: Ticket }): VNode | null =>
  danger && (
    <div class="alert alert-danger" role="alert">
      <strong class="d-flex align-items-center gap-2 mb-1">
        <TriangleAlert aria-hidden="true" /> {danger.name}
      </strong>
      {danger.advice}
    </div>
  );
