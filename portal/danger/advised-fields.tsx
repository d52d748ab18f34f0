import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

export interface Fields {
  /** The field named `title`, if the form has one. */
  title?: ComponentChildren;
  /** The further fields, which end with the text. */
  children?: ComponentChildren;
}

/** Shows the advice directly under the field that is being typed in, because a phone's keyboard hides what is further down. */
export function AdvisedFields(
  props: Fields & { advice: VNode | null; typedIn: string | undefined },
): VNode {
  const { title, children, advice, typedIn = "title" } = props;
  const ref = useRef<HTMLDivElement>(null);
  const isUnderTitle = Boolean(title) && typedIn === "title";
  useLayoutEffect(() => {
    const field = ref.current?.previousElementSibling;
    if (!field?.contains(document.activeElement)) return;
    const keyboardTop = innerWidth < 768 ? innerHeight / 2 : innerHeight;
    const link = ref.current?.querySelector("a")?.getBoundingClientRect();
    if (!link || link.bottom <= keyboardTop) return;
    // The advice rises above the keyboard, but its call button no higher than the field was. A finger may be aiming at a
    // button above the field.
    const { top } = field.getBoundingClientRect();
    scrollBy(0, Math.min(top, link.top - top));
  }, [Boolean(advice), isUnderTitle]);
  const shown = advice && <div ref={ref}>{advice}</div>;
  return (
    <>
      {title}
      {isUnderTitle && shown}
      {children}
      {!isUnderTitle && shown}
    </>
  );
}
