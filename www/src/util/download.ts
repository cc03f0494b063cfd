/** Lets a file be dragged out of the page. Only browsers that know `DownloadURL` do so; others drag nothing. */
export function dragOut(data: DataTransfer, blob: Blob, name: string): void {
  const url = URL.createObjectURL(blob);
  data.effectAllowed = 'copy';
  data.setData('DownloadURL', `${blob.type}:${name}:${url}`);
  // Whoever drags may take a while.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

/** Hands a file to the user. */
export function download(blob: Blob, name: string): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(blob);
  link.download = name;
  link.click();
  // The download has its own hold on the data once it has begun.
  setTimeout(() => URL.revokeObjectURL(link.href), 10_000);
}
