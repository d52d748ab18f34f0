import { useEffect, useState } from "preact/hooks";

/** Longer than a lost webhook takes to be noticed. */
const PATIENCE_MS = 90_000;

/** Whether it is still worth asking for what a payment provider reports. The time begins anew when `since` changes. */
export function usePatience(since: unknown): boolean {
  const [isPatient, setPatient] = useState(true);
  useEffect(() => {
    setPatient(true);
    const timer = setTimeout(() => setPatient(false), PATIENCE_MS);
    return () => clearTimeout(timer);
  }, [since]);
  return isPatient;
}
