import { render } from 'preact';
import './ui/theme.css';
import './ui/base.css';
import { startLiveUpdates } from './api/live';
import { resumeSession } from './api/session';
import { App } from './frame/App';

startLiveUpdates();
resumeSession();
render(<App />, document.getElementById('app')!);
