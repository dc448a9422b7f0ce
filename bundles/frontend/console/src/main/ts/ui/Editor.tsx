import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { HighlightStyle, StreamLanguage, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { unifiedMergeView } from '@codemirror/merge';
import { searchKeymap } from '@codemirror/search';
import { EditorState, type Extension } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { ElementOf, Reply } from '../api/routes';
import './editor.css';
import { decode, encode, encodingOf } from './encoding';
import { styleNonce } from './nonce';

/** A problem in a text. Lines start at 1; without a line, it concerns the whole text. */
export type LineProblem = ElementOf<Reply<'POST cluster/files/check'>['problems']>;

/** The common elements of the cluster's files: comments, `[SECTION]`, `key:` and `block {`. */
const CONFIGURATION = StreamLanguage.define({
  token(stream) {
    if (stream.sol() && stream.match(/^\s*(\[.*\]|[\w.-]+(:|\s*\{))/)) {
      return 'keyword';
    }
    if (stream.match(/^\s*#.*/)) {
      return 'comment';
    }
    if (!stream.match(/^\s*\S+/)) {
      stream.skipToEnd();
    }
    return null;
  },
});

const COLORS = HighlightStyle.define([
  { tag: tags.keyword, color: 'var(--accent)' },
  { tag: tags.comment, color: 'var(--quiet)' },
]);

function basics(label: string, readOnly: boolean): Extension {
  return [
    EditorView.cspNonce.of(styleNonce),
    EditorView.contentAttributes.of({ 'aria-label': label, tabindex: '0' }),
    EditorView.lineWrapping,
    EditorState.readOnly.of(readOnly),
    // Only a line feed ends a line, so that other carriage returns are shown and saved unchanged.
    EditorState.lineSeparator.of('\n'),
    lineNumbers(),
    highlightSpecialChars(),
    CONFIGURATION,
    syntaxHighlighting(COLORS),
    keymap.of([...defaultKeymap, ...searchKeymap]),
  ];
}

interface Props {
  label: string;
  text: string;
  /** Without it, the text is read-only. */
  onChange?: (text: string) => void;
  /** Marked in the margin. Also list them as text. */
  problems?: LineProblem[];
}

/** A text editor. The Tab key leaves it. */
export function Editor({ label, text, onChange, problems }: Props): VNode {
  const box = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | undefined>(undefined);
  const latest = useRef({ text, onChange });
  latest.current = { text, onChange };
  const encoding = useRef(encodingOf(text));
  const readOnly = !onChange;

  useLayoutEffect(() => {
    const listener = EditorView.updateListener.of(({ docChanged, state }) => {
      const next = docChanged && encode(state.doc.toString(), encoding.current);
      if (next !== false && next !== latest.current.text) {
        latest.current.onChange?.(next);
      }
    });
    const extensions = [basics(label, readOnly), history(), keymap.of(historyKeymap), lintGutter(), listener];
    const created = new EditorView({ doc: decode(latest.current.text, encoding.current), extensions, parent: box.current! });
    view.current = created;
    return () => created.destroy();
  }, [label, readOnly]);

  useLayoutEffect(() => {
    const { state } = view.current!;
    if (encode(state.doc.toString(), encoding.current) !== text) {
      encoding.current = encodingOf(text);
      view.current!.dispatch({ changes: { from: 0, to: state.doc.length, insert: decode(text, encoding.current) } });
    }
  }, [text]);

  const marks = JSON.stringify(problems ?? []);
  useLayoutEffect(() => {
    const { state } = view.current!;
    const diagnostics = (JSON.parse(marks) as LineProblem[]).flatMap(({ line, severity, message }) => {
      const { from, to } = state.doc.line(Math.max(1, Math.min(line ?? 1, state.doc.lines)));
      return line ? [{ from, to, severity: severity === 'error' ? 'error' : 'warning', message } as const] : [];
    });
    view.current!.dispatch(setDiagnostics(state, diagnostics));
  }, [marks, label, readOnly]);

  return <div ref={box} class="editor" />;
}

/** The differences between two texts, with the unchanged parts folded. */
export function Diff({ label, before, after }: { label: string; before: string; after: string }): VNode {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [old, next] = [encodingOf(before), encodingOf(after)];
    const shared = { bom: old.bom && next.bom, crlf: old.crlf && next.crlf };
    const original = EditorState.create({ doc: decode(before, shared), extensions: EditorState.lineSeparator.of('\n') }).doc;
    const merge = unifiedMergeView({ original, mergeControls: false, syntaxHighlightDeletions: false, collapseUnchanged: {} });
    const view = new EditorView({ doc: decode(after, shared), extensions: [basics(label, true), merge], parent: box.current! });
    return () => view.destroy();
  }, [label, before, after]);
  return <div ref={box} class="editor diff" />;
}
