import type { ComponentChildren, VNode } from "preact";

export const Section = (props: { title: string; children: ComponentChildren }): VNode => (
  <section class="mt-4">
    <h2 class="h5">{props.title}</h2>
    {props.children}
  </section>
);
