import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useResources } from '../api/resources';
import { usePrivileges } from '../api/rights';
import { expired, user } from '../api/session';
import { DialogHost } from '../ui/Dialog';
import { Loading } from '../ui/Layout';
import { Activity } from './Activity';
import { Banner } from './Banner';
import { Header } from './Header';
import { LoginDialog } from './Login';
import { ResourceTree } from './ResourceTree';
import { Subject } from './Subject';
import './frame.css';
import { address } from './router';

function Frame(): VNode {
  const ready = usePrivileges();
  useResources(); // starts the largest request first
  // On a narrow screen, the tree replaces the page until the user selects something.
  const [treeShown, setTreeShown] = useState(false);
  useEffect(() => address.subscribe(() => setTreeShown(false)), []);
  return (
    <div class={treeShown ? 'frame tree-shown' : 'frame'}>
      <Header treeShown={treeShown} onToggleTree={() => setTreeShown(!treeShown)} />
      <Banner />
      <ResourceTree onSelect={() => setTreeShown(false)} />
      <main>{ready ? <Subject /> : <Loading />}</main>
      <Activity />
      <DialogHost />
    </div>
  );
}

export function App(): VNode {
  return (
    <>
      {user.value && <Frame />}
      {(!user.value || expired.value) && <LoginDialog />}
    </>
  );
}
