// editor.js FOLDER...: asks sourcekit-lsp, as an editor would, about a mistake that it types into a file of each folder.
/* eslint-env node */
'use strict';
const assert = require('assert');
const { spawn } = require('child_process');
const fs = require('fs');
const path = require('path');
const { setTimeout: sleep } = require('timers/promises');
const { pathToFileURL } = require('url');

const replySeconds = 300;
/** The exit status if the server hangs or dies. */
const noReply = 3;

// The server is killed with its builds, because it can hang while it shuts down.
const server = spawn('sourcekit-lsp', { stdio: ['pipe', 'pipe', 'ignore'], detached: true });
process.on('exit', () => server.exitCode === null && server.signalCode === null && process.kill(-server.pid, 'SIGKILL'));
// A write fails if the server has exited, which the next handler reports.
server.stdin.on('error', () => {});
server.on('exit', () => {
    console.log('sourcekit-lsp has exited');
    process.exit(noReply);
});
/** @type {Array<function(any): void>} What waits for each request's result, by its ID. */
const waiting = [];
let unread = Buffer.alloc(0);

/** @param {object} message */
function send(message) {
    const body = JSON.stringify({ jsonrpc: '2.0', ...message });
    server.stdin.write(`Content-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`);
}

/** @type {function(string, object): Promise<any>} */
const request = (method, params) => new Promise(resolve => {
    const timer = setTimeout(() => {
        console.log(`sourcekit-lsp did not answer ${method} within ${replySeconds} s`);
        process.exit(noReply);
    }, replySeconds * 1000);
    const id = waiting.push(result => {
        clearTimeout(timer);
        resolve(result);
    }) - 1;
    send({ id, method, params });
});

server.stdout.on('data', data => {
    unread = Buffer.concat([unread, data]);
    for (let header; (header = /^Content-Length: (\d+)\r\n\r\n/.exec(unread.toString('latin1', 0, 40)));) {
        const end = header[0].length + Number(header[1]);
        if (unread.length < end) return;
        const message = JSON.parse(unread.toString('utf8', header[0].length, end));
        unread = unread.subarray(end);
        if (!message.method) waiting[message.id](message.result);
        else if ('id' in message) send({ id: message.id, result: null });
    }
});

/** @param {string} folder */
async function check(folder) {
    const file = fs.readdirSync(folder).filter(name => name.endsWith('.swift')).map(name => path.join(folder, name))
        .find(name => /import (Lab|MIT)Kit/.test(fs.readFileSync(name, 'utf8')));
    const mistake = 'func typed(node: Node) -> Int { node.clock }';
    const text = fs.readFileSync(file, 'utf8') + mistake;
    const textDocument = { uri: pathToFileURL(file).href };
    send({ method: 'textDocument/didOpen', params: { textDocument: { ...textDocument, languageId: 'swift', version: 1, text } } });

    // The server answers before it has read the manifest and prepared the imports.
    const expected = /^cannot convert return expression of type 'NodeClock' to return type 'Int'$/i;
    let errors = '';
    for (let attempt = 0; attempt < 600 && !expected.test(errors); attempt++) {
        if (attempt > 0) await sleep(500);
        const report = await request('textDocument/diagnostic', { textDocument });
        errors = (report?.items ?? []).filter(item => item.severity === 1).map(item => item.message).join('\n');
    }
    assert.match(errors, expected, `${file} gets these errors instead of the planted one: "${errors}"`);

    const position = { line: text.split('\n').length - 1, character: mistake.indexOf('clock') };
    const { items } = await request('textDocument/completion', { textDocument, position });
    assert(items.some(item => item.label === 'disk'), `${file} gets no completion`);
    console.log(`ok: ${file}`);
}

async function main() {
    await request('initialize', { processId: process.pid, rootUri: pathToFileURL('.').href, capabilities: {} });
    send({ method: 'initialized', params: {} });
    for (const folder of process.argv.slice(2)) await check(folder);
}

main().then(() => process.exit(0), error => {
    console.log(`error: ${error.message}`);
    process.exit(1);
});
