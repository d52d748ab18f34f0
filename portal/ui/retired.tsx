/** Hides the buttons and forms whose requests a retired building would reject. */
import { type ComponentType, createContext, type VNode } from "preact";
import { useContext } from "preact/hooks";

/** It is set while a view shows a retired building, and says whether that view's buttons work unless they say otherwise. */
export const RetiredContext = createContext<{ worksByDefault: boolean } | undefined>(
  undefined,
);

/** @param worksWhenRetired as in the contract of the action that the control calls */
export function useIsRejected(worksWhenRetired?: boolean): boolean {
  const retired = useContext(RetiredContext);
  return retired !== undefined && !(worksWhenRetired ?? retired.worksByDefault);
}

/** Gives a control the prop `worksWhenRetired`. A control that is shown keeps all controls inside it. */
export const hideWhenRetired =
  <P extends object>(Control: ComponentType<P>) =>
  ({ worksWhenRetired, ...props }: P & { worksWhenRetired?: boolean }): VNode | null =>
    useIsRejected(worksWhenRetired) ? null : (
      <RetiredContext.Provider value={undefined}>
        <Control {...(props as P)} />
      </RetiredContext.Provider>
    );
