import type { ComponentChildren, VNode } from "preact";
import { useApi } from "../../api/hooks.ts";
import { Row } from "../../ui/page.tsx";

/**
 * A list row for a job's bill or earning, with links to the job and its provider. A bill or earning has the same id as
 * its job.
 */
export function JobRow(props: {
  job: { id: string; title: string; providerId: string };
  aside: ComponentChildren;
  children: ComponentChildren;
}): VNode {
  const { id, title, providerId } = props.job;
  const provider = useApi("/providers/{id}", { path: { id: providerId } }).data;
  return (
    <Row title={<a href={`/app/jobs/${id}`}>{title}</a>} aside={props.aside}>
      {provider && (
        <>
          <a href={`/app/providers/${providerId}`}>{provider.name}</a> ·{" "}
        </>
      )}
      {props.children}
    </Row>
  );
}
