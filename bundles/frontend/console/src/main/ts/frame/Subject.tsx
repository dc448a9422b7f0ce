import type { VNode } from 'preact';
import { belowProxmox } from '../api/host';
import { isGuest, nameOf, statusOf, TYPE_NAMES, useResources, type Resource } from '../api/resources';
import { CreateGuest } from '../pages/guest/CreateGuest';
import { GuestActions } from '../pages/guest/GuestActions';
import { GUEST_PAGES, NODE_PAGES, POOL_PAGES, STORAGE_PAGES, useDatacenterPages } from '../pages/index';
import { MigrateAll } from '../pages/node/MigrateAll';
import { Loaded } from '../ui/Layout';
import { Notice, Status, toneOf } from '../ui/Status';
import { ManagedByProxmox, Pages } from './Pages';
import { DATACENTER, link, subjectOf } from './links';
import { address } from './router';

function Datacenter(): VNode {
  return (
    <Pages
      icon="datacenter"
      title="Datacenter"
      actions={!belowProxmox && <CreateGuest />}
      pages={useDatacenterPages()}
      props={{}}
    />
  );
}

function Selected({ resource }: { resource: Resource }): VNode {
  const head = {
    icon: resource.type,
    title: `${TYPE_NAMES[resource.type]} ${nameOf(resource)}${isGuest(resource) ? ` on ${resource.node}` : ''}`,
    status: resource.type !== 'pool' && <Status tone={toneOf(resource.status)}>{statusOf(resource)}</Status>,
  };
  switch (resource.type) {
    case 'node':
      return (
        <Pages
          {...head}
          actions={
            !belowProxmox && (
              <>
                <CreateGuest node={resource.node} />
                <MigrateAll node={resource} />
              </>
            )
          }
          pages={NODE_PAGES}
          props={{ node: resource }}
        />
      );
    case 'storage':
      return <Pages {...head} pages={STORAGE_PAGES} props={{ storage: resource }} />;
    case 'pool':
      return <Pages {...head} pages={POOL_PAGES} props={{ pool: resource }} />;
    default:
      return <Pages {...head} actions={<GuestActions guest={resource} />} pages={GUEST_PAGES} props={{ guest: resource }} />;
  }
}

/** Shows the object that the address names. */
export function Subject(): VNode {
  const query = useResources();
  const { subject } = address.value;
  if (subject === DATACENTER) {
    return <Datacenter />;
  }
  if (belowProxmox && subject[0] !== 'node') {
    return (
      <div id="page" class="page alone" tabIndex={0}>
        <h1>{subject.join(' ')}</h1>
        <ManagedByProxmox />
      </div>
    );
  }
  const resource = query.data?.find((one) => subjectOf(one).every((part, index) => part === subject[index]));
  return resource ? (
    <Selected resource={resource} />
  ) : (
    <div id="page" class="page alone" tabIndex={0}>
      <h1>{subject.join(' ')}</h1>
      <Loaded query={query}>
        {() => (
          <Notice tone="warn">
            This object does not exist, or you have no privilege to see it.{' '}
            {!belowProxmox && <a href={link(DATACENTER, 'resources')}>List all resources</a>}
          </Notice>
        )}
      </Loaded>
    </div>
  );
}
