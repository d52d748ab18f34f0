import type { ComponentChildren, VNode } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";

export interface TextFields {
  /** The form's title field, if it has one. */
  title?: ComponentChildren;
  /** The form's other fields. The last of them is the text area. */
  children?: ComponentChildren;
}

/**
 * Renders a form's fields, with the safety advice directly below the field in which the user is typing. A phone's
 * keyboard would hide the advice if it were further down.
 */
export function FieldsWithAdvice(
  props: TextFields & { advice: VNode | null; activeField: string | undefined },
): VNode {
  const { title, children, advice, activeField = "title" } = props;
  const ref = useRef<HTMLDivElement>(null);
  const isUnderTitle = Boolean(title) && activeField === "title";
  useLayoutEffect(() => {
    const field = ref.current?.previousElementSibling;
    if (!field?.contains(document.activeElement)) return;
    const keyboardTop = innerWidth < 768 ? innerHeight / 2 : innerHeight;
    const link = ref.current?.querySelector("a")?.getBoundingClientRect();
    if (!link || link.bottom <= keyboardTop) return;
    // Scroll the advice up, so that the keyboard doesn't cover it. Stop before its emergency call button passes the
    // place where the field began, because the user may be about to tap a button above the field.
    const { top } = field.getBoundingClientRect();
    scrollBy(0, Math.min(top, link.top - top));
  }, [Boolean(advice), isUnderTitle]);
  const adviceBox = advice && <div ref={ref}>{advice}</div>;
  return (
    <>
      {title}
      {isUnderTitle && adviceBox}
      {children}
      {!isUnderTitle && adviceBox}
    </>
  );
}
