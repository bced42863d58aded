import { useEffect, useEffectEvent, useRef, useState } from "preact/compat";
import type { Reading } from "../../actions/codes";
import { t } from "../../i18n";
import { NOT_LOADED } from "../../state/not-loaded";

type Props = { read: (code: string) => Reading; found: (value: string) => void; startsOn?: boolean };

/** A button that turns into a viewfinder, until the camera sees a code that `read` accepts. */
export function Scanner({ read, found, startsOn = false }: Props) {
  const video = useRef<HTMLVideoElement>(null);
  const [on, setOn] = useState(startsOn);
  const [problem, setProblem] = useState<string>();
  const accepts = useEffectEvent((code: string): boolean => {
    const reading = read(code);
    setProblem(reading.problem);
    if (reading.problem === undefined) found(reading.value);
    return reading.problem === undefined;
  });
  useEffect(() => {
    const element = video.current;
    if (!on || element === null) return;
    const stop = new AbortController();
    const scan = async (): Promise<void> => {
      const { filmCodes } = await import("./camera");
      for await (const code of filmCodes(element, stop.signal)) if (accepts(code)) return;
    };
    setProblem(undefined);
    scan()
      .catch((error) => setProblem(error.message === NOT_LOADED ? NOT_LOADED : cameraProblem(error)))
      .finally(() => stop.signal.aborted || setOn(false));
    return () => stop.abort();
  }, [on]);
  return (
    <div className="stack scanner">
      {on && <video ref={video} className="viewfinder" aria-label={t("Camera")} autoPlay muted playsInline />}
      {problem !== undefined && (
        <p className="note warn" role="alert">
          {problem}
        </p>
      )}
      <button type="button" className="button quiet" onClick={() => setOn(!on)}>
        {on ? t("Turn the camera off") : t("Scan a code")}
      </button>
    </div>
  );
}

const cameraProblem = ({ name }: Error): string =>
  name === "NotAllowedError"
    ? t("This site may not use the camera. Allow it in your browser's settings, or use your camera app.")
    : t("The camera could not be started. Use your camera app, or paste what the code holds.");
