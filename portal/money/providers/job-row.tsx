import type { ComponentChildren, VNode } from "preact";
import { useApi } from "../../api/hooks.ts";
import { formatDateTime } from "../../language/format.ts";
import { useBuilding } from "../../shell/person.ts";
import { Row } from "../../ui/page.tsx";

/**
 * A list row for a job's bill or earning, with links to the job and its provider. A bill or earning has the same id as
 * its job.
 */
export function JobRow(props: {
  job: { id: string; title: string; providerId: string; startsAt?: string };
  aside: ComponentChildren;
  children: ComponentChildren;
}): VNode {
  const { id, title, providerId, startsAt } = props.job;
  const { timeZone } = useBuilding();
  const provider = useApi("/providers/{id}", { path: { id: providerId } }).data;
  return (
    <Row title={<a href={`/app/jobs/${id}`}>{title}</a>} aside={props.aside}>
      {startsAt && `${formatDateTime(startsAt, timeZone)} · `}
      {provider && (
        <>
          <a href={`/app/providers/${providerId}`}>{provider.name}</a> ·{" "}
        </>
      )}
      {props.children}
    </Row>
  );
}
