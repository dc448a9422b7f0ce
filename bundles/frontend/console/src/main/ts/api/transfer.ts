/** Uploads large files. Unlike `fetch`, XMLHttpRequest reports the progress. */

export interface Transfer {
  file: File;
  /** Cancels the upload. */
  signal: AbortSignal;
  /** Receives the share that has been sent, and undefined when the request has ended. */
  onProgress: (share: number | undefined) => void;
}

/** Posts a multipart form, which the browser streams from the disk. Rejects if no response arrives. */
export async function postFile(
  url: string,
  headers: Record<string, string>,
  fields: [string, string][],
  { file, signal, onProgress }: Transfer,
): Promise<Response> {
  signal.throwIfAborted();
  const form = new FormData();
  fields.forEach(([name, value]) => form.append(name, value));
  form.append('filename', file);

  const request = new XMLHttpRequest();
  request.open('POST', url);
  Object.entries(headers).forEach(([name, value]) => request.setRequestHeader(name, value));
  request.upload.onprogress = ({ loaded, total }) => onProgress(loaded / total);
  signal.addEventListener('abort', () => request.abort());

  const confirmLeaving = (event: Event) => event.preventDefault();
  addEventListener('beforeunload', confirmLeaving);
  onProgress(0);
  await new Promise((ended) => {
    request.onloadend = ended;
    request.send(form);
  });
  onProgress(undefined);
  removeEventListener('beforeunload', confirmLeaving);
  if (request.status === 0) {
    throw new Error('The upload was interrupted.');
  }
  return new Response(request.responseText, { status: request.status });
}
